/** Compresses text into a URL fragment, which browsers do not send to the server. */

/** Mail and chat programs truncate longer links. */
export const FRAGMENT_MAX = 8_000
/** Largest decompressed size. */
const TEXT_MAX = 65_536

async function through(
  bytes: Uint8Array<ArrayBuffer>,
  stream: ReadableWritablePair<Uint8Array<ArrayBuffer>, BufferSource>,
  bytesMax: number,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const parts: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  const reader = new Blob([bytes]).stream().pipeThrough(stream).getReader()
  for (;;) {
    const { done, value } = await reader.read()
    if (done) break
    length += value.length
    // Guard against decompression bombs.
    if (length > bytesMax) {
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
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0))

/** Returns `prefix`, such as `#plan=`, followed by the compressed text. Returns null if that is too long for a link. */
export async function fragmentOf(start: string, text: string): Promise<string | null> {
  const packed = await through(new TextEncoder().encode(text), new CompressionStream('deflate-raw'), TEXT_MAX)
  const fragment = packed === null ? '' : start + toText(packed)
  return fragment === '' || fragment.length > FRAGMENT_MAX ? null : fragment
}

/** Decodes a fragment that starts with `prefix`. Returns null if it is invalid. Never rejects. */
export async function textInFragment(start: string, hash: string): Promise<string | null> {
  if (hash.length > FRAGMENT_MAX) return null
  try {
    const bytes = await through(fromText(hash.slice(start.length)), new DecompressionStream('deflate-raw'), TEXT_MAX)
    return bytes === null ? null : new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}
