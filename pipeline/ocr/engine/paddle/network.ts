// Runs an ONNX model on a greyscale image. ONNX Runtime's WebAssembly build gives the same result on every CPU.
import { env, InferenceSession, Tensor } from 'onnxruntime-web';
import { type GreyImage, white } from '../../preprocess/grey-image.ts';

/** Of the blue, green and red channel, for pixels from 0 to 1. */
export type Normalisation = readonly { readonly mean: number; readonly deviation: number }[];

export interface Network {
  run(image: GreyImage, channels: Normalisation): Promise<Float32Array>;
  close(): Promise<void>;
}

export async function openNetwork(model: Uint8Array): Promise<Network> {
  // Pages already run in parallel.
  env.wasm.numThreads = 1;
  env.logLevel = 'error';
  // Every image has another size, so memory that is planned or kept for one would not fit the next.
  const session = await InferenceSession.create(model, { enableCpuMemArena: false, enableMemPattern: false });
  return {
    async run(image, channels) {
      const [output] = Object.values(await session.run({ x: tensorOf(image, channels) }));
      if (output?.data instanceof Float32Array) return output.data;
      throw new Error('The OCR model returned no probabilities.');
    },
    close: () => session.release(),
  };
}

function tensorOf({ width, height, pixels }: GreyImage, channels: Normalisation): Tensor {
  const values = new Float32Array(channels.length * pixels.length);
  for (const [channel, { mean, deviation }] of channels.entries())
    for (let at = 0; at < pixels.length; at += 1)
      values[channel * pixels.length + at] = ((pixels[at] ?? white) / white - mean) / deviation;
  return new Tensor(values, [1, channels.length, height, width]);
}
