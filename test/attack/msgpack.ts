/** A minimal MessagePack encoder. A library would sanitise the values that the attacks need to send. */

/** Bytes that are inserted into the encoding verbatim. */
export class RawBytes {
  readonly bytes: Uint8Array
  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }
}

/** Encodes JSON values and `RawBytes`. Strings, arrays and maps are limited to a length of 65,535. */
export function encodeMsgpack(value: unknown): Buffer {
  if (value instanceof RawBytes) return Buffer.from(value.bytes)
  if (value === null || value === undefined) return Buffer.from([0xc0])
  if (typeof value === 'boolean') return Buffer.from([value ? 0xc3 : 0xc2])
  if (typeof value === 'number') return encodeNumber(value)
  if (typeof value === 'string') return encodeString(value)
  if (Array.isArray(value))
    return Buffer.concat([encodeHeader(0xdc, value.length), ...Array.from(value, encodeMsgpack)])
  // All own properties, including `__proto__`.
  const names = Object.getOwnPropertyNames(value)
  return Buffer.concat([
    encodeHeader(0xde, names.length),
    ...names.flatMap(name => [encodeString(name), encodeMsgpack((value as { [name: string]: unknown })[name])]),
  ])
}

function encodeHeader(kind: number, length: number): Buffer {
  const head = Buffer.from([kind, 0, 0])
  head.writeUInt16BE(length, 1)
  return head
}

function encodeNumber(value: number): Buffer {
  const bytes = Buffer.alloc(9, 0xcb)
  bytes.writeDoubleBE(value, 1)
  return bytes
}

function encodeString(text: string): Buffer {
  const bytes = Buffer.from(text)
  return Buffer.concat([
    bytes.length < 32 ? Buffer.from([0xa0 + bytes.length]) : encodeHeader(0xda, bytes.length),
    bytes,
  ])
}
