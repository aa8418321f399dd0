// Runs an ONNX model on a greyscale image.
import { type GreyImage, white } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { loadRuntime } from './runtime.ts';

/** Of the blue, green and red channel, for pixels from 0 to 1. */
export type Normalisation = readonly { readonly mean: number; readonly deviation: number }[];

export interface Network {
  run(image: GreyImage, channels: Normalisation): Promise<Float32Array>;
  close(): Promise<void>;
}

export async function openNetwork(model: Uint8Array): Promise<Network> {
  const { name, InferenceSession, Tensor } = await loadRuntime();
  const session = await InferenceSession.create(model, {
    // Pages already run in parallel.
    intraOpNumThreads: 1,
    // Without the arena, native code asks the system for the memory of each layer.
    enableCpuMemArena: name === 'native',
    // Every image has another size, so a plan for one would not fit the next.
    enableMemPattern: false,
  });
  return {
    async run(image, channels) {
      const x = new Tensor(valuesOf(image, channels), [1, channels.length, image.height, image.width]);
      const [output] = Object.values(await session.run({ x }));
      if (output?.data instanceof Float32Array) return output.data;
      throw new Error('The OCR model returned no probabilities.');
    },
    close: () => session.release(),
  };
}

function valuesOf({ pixels }: GreyImage, channels: Normalisation): Float32Array {
  const values = new Float32Array(channels.length * pixels.length);
  for (const [channel, { mean, deviation }] of channels.entries()) {
    const byGrey = new Float32Array(white + 1).map((_, grey) => (grey / white - mean) / deviation);
    const plane = values.subarray(channel * pixels.length);
    for (let at = 0; at < pixels.length; at += 1) plane[at] = byGrey[pixels[at] ?? white] ?? 0;
  }
  return values;
}
