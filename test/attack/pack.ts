/** A minimal MessagePack encoder. A library would sanitise the values that the attacks need to send. */

/** Bytes that are inserted into the encoding verbatim. */
export class Raw {
  readonly bytes: Uint8Array
  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }
}

/** Encodes JSON values and `RawBytes`. Strings, arrays and maps are limited to a length of 65,535. */
export function pack(value: unknown): Buffer {
  if (value instanceof Raw) return Buffer.from(value.bytes)
  if (value === null || value === undefined) return Buffer.from([0xc0])
  if (typeof value === 'boolean') return Buffer.from([value ? 0xc3 : 0xc2])
  if (typeof value === 'number') return numberOf(value)
  if (typeof value === 'string') return textOf(value)
  if (Array.isArray(value)) return Buffer.concat([headOf(0xdc, value.length), ...Array.from(value, pack)])
  // All own properties, including `__proto__`.
  const names = Object.getOwnPropertyNames(value)
  return Buffer.concat([
    headOf(0xde, names.length),
    ...names.flatMap(name => [textOf(name), pack((value as { [name: string]: unknown })[name])]),
  ])
}

function headOf(kind: number, length: number): Buffer {
  const head = Buffer.from([kind, 0, 0])
  head.writeUInt16BE(length, 1)
  return head
}

function numberOf(value: number): Buffer {
  const bytes = Buffer.alloc(9, 0xcb)
  bytes.writeDoubleBE(value, 1)
  return bytes
}

function textOf(text: string): Buffer {
  const bytes = Buffer.from(text)
  return Buffer.concat([bytes.length < 32 ? Buffer.from([0xa0 + bytes.length]) : headOf(0xda, bytes.length), bytes])
}
