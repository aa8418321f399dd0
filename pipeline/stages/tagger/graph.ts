// Reads the weights from the network's ONNX file, and checks that its graph is the one that forward.ts computes.
import { createHash } from 'node:crypto';

/** Field numbers in onnx.proto. */
const fields = {
  model: { graph: 7 },
  graph: { node: 1, initializer: 5 },
  node: { output: 2, attribute: 5 },
  attribute: { tensor: 5 },
  tensor: { name: 8, rawData: 9 },
} as const;

const wireTypes = { varint: 0, bytes: 2, fixed32: 5 } as const;

/** Of the operators, their settings and their connections, as training/network/export.py writes them. */
const knownStructure = '1ff84d16d35d050c';

/** The constants that scale the embeddings of the three bags. They are the only ones that training changes. */
const embeddingSteps = ['/Constant_output_0', '/Constant_1_output_0', '/Constant_2_output_0'];

export interface Weights {
  /** The tensors must have `length` values, if that is given. */
  floats(name: string, length?: number): Float32Array;
  integers(name: string, length?: number): Int8Array;
  /** For each bag, what a step of an 8-bit embedding is worth. */
  readonly embeddingSteps: readonly number[];
}

export function weightsIn(model: Uint8Array): Weights {
  const graph = fieldOf(model, fields.model.graph);
  const structure = createHash('sha256');
  const tensors = new Map<string, Uint8Array>();
  for (const node of fieldsOf(graph, fields.graph.node)) {
    const output = textOf(fieldOf(node, fields.node.output));
    if (!embeddingSteps.includes(output)) structure.update(node);
    else tensors.set(output, fieldOf(fieldOf(node, fields.node.attribute), fields.attribute.tensor));
  }
  const found = structure.digest('hex').slice(0, knownStructure.length);
  if (found !== knownStructure) throw unknownNetwork(`its graph has the hash ${found}, not ${knownStructure}`);
  for (const tensor of fieldsOf(graph, fields.graph.initializer))
    tensors.set(textOf(fieldOf(tensor, fields.tensor.name)), tensor);

  const bytesOf = (name: string, length: number | undefined): Uint8Array => {
    const tensor = tensors.get(name);
    const bytes = tensor && fieldOf(tensor, fields.tensor.rawData);
    if (!bytes) throw unknownNetwork(`it has no tensor ${name}`);
    if (bytes.length !== (length ?? bytes.length)) throw unknownNetwork(`its tensor ${name} has another size`);
    return bytes;
  };
  // Floats are copied, because they are not aligned in the file.
  const floats: Weights['floats'] = (name, length) =>
    new Float32Array(new Uint8Array(bytesOf(name, length && 4 * length)).buffer);
  return {
    floats,
    integers(name, length) {
      const { buffer, byteOffset, byteLength } = bytesOf(name, length);
      return new Int8Array(buffer, byteOffset, byteLength);
    },
    embeddingSteps: embeddingSteps.map((name) => floats(name, 1)[0] ?? 0),
  };
}

function unknownNetwork(reason: string): Error {
  return new Error(
    `The tagger's kernels do not know this network: ${reason}. See "Changing the network" in training/README.md.`,
  );
}

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

function fieldOf(message: Uint8Array, number: number): Uint8Array {
  return fieldsOf(message, number)[0] ?? new Uint8Array();
}

/** The values of a field of a protobuf message that holds bytes, text or messages. */
function fieldsOf(message: Uint8Array, number: number): Uint8Array[] {
  const values: Uint8Array[] = [];
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = message[at++] ?? 0;
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  };
  while (at < message.length) {
    const tag = varint();
    if (tag % 8 === wireTypes.varint) varint();
    else if (tag % 8 === wireTypes.fixed32) at += 4;
    else if (tag % 8 === wireTypes.bytes) {
      const length = varint();
      if (tag >> 3 === number) values.push(message.subarray(at, at + length));
      at += length;
    } else throw unknownNetwork('it is no ONNX file');
  }
  return values;
}
