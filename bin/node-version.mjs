// Plain JavaScript that any Node.js can run, so that an old one gets advice and no syntax error.

/** What to tell a user whose Node.js is too old, or null. */
export const oldNodeAdvice =
  Number.parseInt(process.versions.node, 10) < 26
    ? `minutebook needs Node.js 26 or later, and this is ${process.versions.node}. Install it from https://nodejs.org.`
    : null;
