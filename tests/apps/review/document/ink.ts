// Compares the highlight with the pixels that pdf.js has drawn.
import type { Page } from 'playwright-core';

export interface Ink {
  /** Pixels of each colour on the page. */
  readonly red: number;
  readonly black: number;
  /** The share of red pixels under the highlight. */
  readonly covered: number;
  readonly blackCovered: number;
  /** For each box of the highlight, the largest distance in screen pixels from an edge to the red ink inside. */
  readonly margins: readonly number[];
}

export function inkOn(page: Page): Promise<Ink> {
  return page.locator('.pdf-page canvas').evaluate((canvas: HTMLCanvasElement) => {
    const { width, height } = canvas;
    const frame = canvas.getBoundingClientRect();
    const data = canvas.getContext('2d')?.getImageData(0, 0, width, height).data ?? [];
    const [red, black]: [DOMPoint[], DOMPoint[]] = [[], []];
    for (let pixel = 0; pixel < width * height; pixel++) {
      const [r, g] = [data[4 * pixel] ?? 0, data[4 * pixel + 1] ?? 0];
      if (g > 110) continue;
      const x = frame.left + (((pixel % width) + 0.5) * frame.width) / width;
      const y = frame.top + ((Math.floor(pixel / width) + 0.5) * frame.height) / height;
      // Subpixel antialiasing gives black text coloured fringes, in which green and blue differ.
      if (r - g > 70 && Math.abs(g - (data[4 * pixel + 2] ?? 0)) < 12) red.push(new DOMPoint(x, y));
      else if (r < 60) black.push(new DOMPoint(x, y));
    }
    const boxes = [...document.querySelectorAll('.highlight rect')].map((rect) => rect.getBoundingClientRect());
    const within = (points: DOMPoint[], some: DOMRect[]) =>
      points.filter(({ x, y }) =>
        some.some((box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom),
      );
    const margins = boxes.map((box) => {
      const gaps = within(red, [box]).map(({ x, y }) => [x - box.left, box.right - x, y - box.top, box.bottom - y]);
      return Math.max(...[0, 1, 2, 3].map((edge) => Math.min(...gaps.map((gap) => gap[edge] ?? 0))));
    });
    const covered = within(red, boxes).length / red.length;
    return { red: red.length, black: black.length, covered, blackCovered: within(black, boxes).length, margins };
  });
}
