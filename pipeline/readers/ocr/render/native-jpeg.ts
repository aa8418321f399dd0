// Decodes full-page JPEG images to greyscale with the canvas decoder; pdf.js takes ten times as long.
//
// pdf.js asks the web's `ImageDecoder` first, where there is one, and decodes for itself what that one refuses. Ours
// hands over plain pixels, which can be read but not painted: so it refuses whatever is to be painted.
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { createCanvas, type Image, loadImage } from '@napi-rs/canvas';
import { type GreyImage, greysOfRgba } from '../preprocess/grey-image.ts';
import { rendering } from '../thresholds.ts';
import { jpegFrame } from './jpeg-frame.ts';

/** The active capture: one page at a time. */
let capture: Capture | null = null;

export interface Capture {
  /** Images with more pixels are left to pdf.js. */
  readonly maxPixels: number;
  /** Called as soon as the first is captured, and maybe again. */
  onCapture(): void;
}

/** While `work` goes on, pdf.js is given JPEG images as pixels. Throws where other work is going on already. */
export async function capturingJpegs<Result>(mine: Capture, work: () => Promise<Result>): Promise<Result> {
  if (capture !== null) throw new Error('Images are being captured for another page.');
  capture = mine;
  try {
    return await work();
  } finally {
    capture = null;
  }
}

/** Puts our decoder where pdf.js looks for one: it must be there before pdf.js is first asked for a document. */
export function installDecoder(): void {
  Object.assign(globalThis, { ImageDecoder: JpegDecoder });
}

/**
 * What pdf.js keeps in place of a decoded image: it wants something that can be handed to another thread, and closed.
 * A message port is that, and the pixels wait in it.
 */
type Handle = MessagePort & { readonly displayWidth: number; readonly displayHeight: number };

/** The pixels of a captured image, or null if they were already consumed. */
export function pixelsIn(handle: MessagePort): Uint8Array | null {
  const pixels: unknown = receiveMessageOnPort(handle)?.message;
  return pixels instanceof Uint8Array ? pixels : null;
}

interface TransferableImage extends GreyImage {
  readonly pixels: Uint8Array<ArrayBuffer>;
}

function handleFor({ width, height, pixels }: TransferableImage): Handle {
  const { port1: from, port2: to } = new MessageChannel();
  from.postMessage(pixels, [pixels.buffer]);
  return Object.assign(to, { displayWidth: width, displayHeight: height });
}

/** As much of https://www.w3.org/TR/webcodecs/#imagedecoder-interface as pdf.js uses. */
class JpegDecoder {
  readonly #bytes: Uint8Array;

  static isTypeSupported(type: string): Promise<boolean> {
    return Promise.resolve(type === 'image/jpeg');
  }

  constructor({ data }: { readonly data: Uint8Array }) {
    this.#bytes = data;
  }

  async decode(): Promise<{ readonly image: Handle }> {
    const frame = jpegFrame(this.#bytes);
    if (capture === null || frame === null || frame.width * frame.height > capture.maxPixels)
      throw new Error('This image is left to pdf.js.');
    capture.onCapture();
    return { image: handleFor(greyPixels(await loadImage(withoutProfiles(this.#bytes, frame.profiles)))) };
  }

  close(): void {}
}

/** A copy in which the segments with colour profiles are comments. */
function withoutProfiles(bytes: Uint8Array, profiles: readonly number[]): Uint8Array {
  if (profiles.length === 0) return bytes;
  const copy = bytes.slice();
  for (const at of profiles) copy[at + 1] = comment;
  return copy;
}

/** ITU-T T.81, table B.1. */
const comment = 0xfe;

/**
 * Row by row, so that the coloured pixels are not held as a whole for a second time. What is missing is white paper.
 */
function greyPixels(image: Image): TransferableImage {
  const { width, height } = image;
  const pixels = new Uint8Array(width * height);
  const canvas = createCanvas(width, Math.min(height, rendering.stripRows));
  const context = canvas.getContext('2d');
  for (let top = 0; top < height; top += canvas.height) {
    const rows = Math.min(canvas.height, height - top);
    context.clearRect(0, 0, width, rows);
    context.drawImage(image, 0, top, width, rows, 0, 0, width, rows);
    const colours = context.getImageData(0, 0, width, rows).data;
    greysOfRgba(colours, pixels.subarray(top * width, (top + rows) * width));
  }
  // Frees the decoded image now. Several would pile up until the next garbage collection.
  context.clearRect(0, 0, width, canvas.height);
  image.src = new Uint8Array();
  return { width, height, pixels };
}
