/** A text in an address, packed, behind the `#`, which no browser sends to a server. */

/** Longest fragment, in characters: longer ones are cut off on their way by mail programs and chats. */
export const FRAGMENT_MAX = 8_000
/** Longest text that comes out of one, in bytes. */
const TEXT_MAX = 65_536

async function through(
  bytes: Uint8Array<ArrayBuffer>,
  stream: ReadableWritablePair<Uint8Array<ArrayBuffer>, BufferSource>,
  most: number,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const parts: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader()
  for (;;) {
    const { done, value } = await reader.read()
    if (done) break
    length += value.length
    // A small link may be made to swell to anything.
    if (length > most) {
      await reader.cancel()
      return null
    }
    parts.push(value)
  }
  const whole = new Uint8Array(length)
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

const toText = (bytes: Uint8Array): string =>
  btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '')
const fromText = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), letter => letter.charCodeAt(0))

/** `start`, such as `#plan=`, and the packed text; null for one that is too long for a link. */
export async function fragmentOf(start: string, text: string): Promise<string | null> {
  const packed = await through(new TextEncoder().encode(text), new CompressionStream('deflate-raw'), TEXT_MAX)
  const fragment = packed === null ? '' : start + toText(packed)
  return fragment === '' || fragment.length > FRAGMENT_MAX ? null : fragment
}

/** The text in a fragment that begins with `start`; null where it cannot be unpacked. Never throws. */
export async function textInFragment(start: string, hash: string): Promise<string | null> {
  if (hash.length > FRAGMENT_MAX) return null
  try {
    const bytes = await through(fromText(hash.slice(start.length)), new DecompressionStream('deflate-raw'), TEXT_MAX)
    return bytes === null ? null : new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}
