// Ignores the second click of a double click whose first click began an edit. It would save the edit again, or answer
// for whatever has moved under the pointer.

let hasEdited = false;

export function noteEdit(): void {
  hasEdited = true;
}

addEventListener(
  'click',
  (event) => {
    if (event.detail <= 1) hasEdited = false;
    if (!hasEdited) return;
    event.preventDefault();
    event.stopPropagation();
  },
  { capture: true },
);
