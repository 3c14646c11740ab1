import { closeSync, openSync, readFileSync, statSync, writeFileSync, writeSync } from 'node:fs'
import { resolve } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import { UsageError } from './usage.ts'

/** Resolves a path against the directory in which the user ran the command. npm changes to the package root first. */
export const fromWhereTheUserIs = (file: string): string => resolve(process.env['INIT_CWD'] ?? process.cwd(), file)

/** Describes a file system error for the user. */
export function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const descriptions: { readonly [code: string]: string } = {
    ENOENT: 'there is no such file or folder',
    EACCES: 'it may not be opened',
    EPERM: 'it may not be opened',
    EISDIR: 'it is a folder',
    ENOTDIR: 'a part of its path is no folder',
    ENOSPC: 'the disk is full',
    EROFS: 'the disk is read-only',
    ENAMETOOLONG: 'its name is too long',
    ELOOP: 'its links lead round in a circle',
    EMFILE: 'too many files are open',
    EIO: 'the disk does not answer',
  }
  return descriptions[code] ?? (error instanceof Error ? error.message : 'unknown reason')
}

const tooLarge = `it is too large: more than ${RECORDING_CHARS_MAX / 1_000_000} million bytes`
const textOf = (bytes: Uint8Array): string =>
  new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes)

/** Decompresses gzip data and returns other data unchanged. The output size is limited, to guard against gzip bombs. */
function unpacked(bytes: Uint8Array): Uint8Array {
  return bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes, { maxOutputLength: RECORDING_CHARS_MAX }) : bytes
}

/**
 * Decodes a file's bytes, which may be gzipped. The text is UTF-8, or UTF-16LE with a BOM as Windows redirection writes
 * it.
 */
function readBytes(bytes: Uint8Array): Read {
  try {
    return { ok: true, text: textOf(unpacked(bytes)) }
  } catch (error) {
    return {
      ok: false,
      why:
        error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE'
          ? tooLarge
          : 'it is packed with gzip, and damaged',
    }
  }
}

/** A text, or the reason why it could not be read. */
export type Read = { ok: true; text: string } | { ok: false; why: string }

function read(file: string): Read {
  const path = fromWhereTheUserIs(file)
  try {
    const found = statSync(path)
    // Reading a device might never finish.
    if (found.isCharacterDevice() || found.isBlockDevice()) return { ok: false, why: 'it is a device' }
    if (found.size > RECORDING_CHARS_MAX) return { ok: false, why: tooLarge }
    return readBytes(readFileSync(path))
  } catch (error) {
    return { ok: false, why: reasonOf(error) }
  }
}

/** Reads a file, or stdin if `file` is `-`. */
export async function readInput(file: string): Promise<Read> {
  if (file !== '-') return read(file)
  const parts: Uint8Array[] = []
  let size = 0
  try {
    for await (const part of process.stdin as AsyncIterable<Uint8Array>) {
      size += part.length
      if (size > RECORDING_CHARS_MAX) return { ok: false, why: tooLarge }
      parts.push(part)
    }
  } catch (error) {
    return { ok: false, why: reasonOf(error) }
  }
  return readBytes(Buffer.concat(parts))
}

/** Reads a file. Throws `UsageError` on failure. */
export function readText(file: string): string {
  const found = read(file)
  if (!found.ok) throw new UsageError(`Cannot read ${file}: ${found.why}.`)
  return found.text
}

/** Creates or overwrites a file. Throws `UsageError` on failure. */
export function writeText(file: string, text: string): void {
  try {
    writeFileSync(fromWhereTheUserIs(file), text)
  } catch (error) {
    throw new UsageError(`Cannot write ${file}: ${reasonOf(error)}.`)
  }
}

/** Like `writeText`, but writes in chunks, for output that is too large for one string. */
export function writeParts(file: string, parts: Iterable<string>): void {
  try {
    const to = openSync(fromWhereTheUserIs(file), 'w')
    try {
      for (const part of parts) writeWhole(to, Buffer.from(part))
    } finally {
      closeSync(to)
    }
  } catch (error) {
    throw new UsageError(`Cannot write ${file}: ${reasonOf(error)}.`)
  }
}

/** Writes all of `bytes`. A single write to a pipe may be partial. */
function writeWhole(to: number, bytes: Buffer): void {
  for (let written = 0; written < bytes.length;) written += writeSync(to, bytes, written)
}
