// Removes the unused classes from the last layer of the recognition model. Nearly all of its 18,710 are Chinese.
import protobuf from 'protobufjs/minimal.js';
import type { Alphabet } from './alphabet.ts';

/** Field numbers in onnx.proto. */
const fields = {
  model: { graph: 7 },
  graph: { initializer: 5, output: 12, valueInfo: 13 },
  tensor: { dims: 1, rawData: 9 },
  value: { name: 1 },
} as const;

const wireTypes = { varint: 0, bytes: 2 } as const;
const floatBytes = 4;

interface Field {
  readonly number: number;
  readonly value: number | Uint8Array;
}

interface LineModel {
  readonly model: Uint8Array;
  readonly alphabet: Alphabet;
}

/** A model whose last layer is not stored as one matrix and one bias is returned as it is. */
export function pruned({ model, alphabet }: LineModel): LineModel {
  const kept = alphabet.classes.flatMap(([, indices]) => indices).sort((one, other) => one - other);
  let changed = 0;
  const inGraph = ({ number, value }: Field): Field[] => {
    // The declared shapes have the old number of classes. The runtime infers them.
    if (number === fields.graph.valueInfo) return [];
    if (number === fields.graph.output)
      return [{ number, value: encoded(decoded(value).filter((field) => field.number === fields.value.name)) }];
    const tensor = number === fields.graph.initializer ? withColumns(decoded(value), alphabet.classCount, kept) : null;
    if (tensor) changed += 1;
    return [{ number, value: tensor ? encoded(tensor) : value }];
  };
  const smaller = decoded(model).map(({ number, value }) => ({
    number,
    value: number === fields.model.graph ? encoded(decoded(value).flatMap(inGraph)) : value,
  }));
  if (changed !== 2) return { model, alphabet };
  const classes = alphabet.classes.map(([text, indices]) => [text, indices.map((at) => kept.indexOf(at))] as const);
  return { model: encoded(smaller), alphabet: { classCount: kept.length, classes } };
}

/** Null unless the tensor has `count` columns. */
function withColumns(tensor: readonly Field[], count: number, kept: readonly number[]): Field[] | null {
  const columns = tensor.findLast(({ number }) => number === fields.tensor.dims);
  const data = tensor.find(({ number }) => number === fields.tensor.rawData)?.value;
  if (columns?.value !== count || typeof data !== 'object') return null;
  const all = new Float32Array(new Uint8Array(data).buffer);
  const values = new Float32Array((data.length / floatBytes / count) * kept.length).map(
    (_, at) => all[Math.floor(at / kept.length) * count + (kept[at % kept.length] ?? 0)] ?? 0,
  );
  return tensor.map((field) => {
    if (field === columns) return { ...field, value: kept.length };
    return field.value === data ? { ...field, value: new Uint8Array(values.buffer) } : field;
  });
}

/** These messages have no numbers of fixed width. */
function decoded(message: Field['value']): Field[] {
  if (typeof message === 'number') return [];
  const reader = protobuf.Reader.create(message);
  const found: Field[] = [];
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    found.push({ number: tag >>> 3, value: (tag & 7) === wireTypes.bytes ? reader.bytes() : reader.uint32() });
  }
  return found;
}

function encoded(message: readonly Field[]): Uint8Array {
  const writer = protobuf.Writer.create();
  for (const { number, value } of message)
    if (typeof value === 'number') writer.uint32((number << 3) | wireTypes.varint).uint32(value);
    else writer.uint32((number << 3) | wireTypes.bytes).bytes(value);
  return writer.finish();
}
