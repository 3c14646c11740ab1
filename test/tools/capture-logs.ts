// Vitest setup file. The server's logger writes straight to stderr, and many tests provoke warnings on purpose. This
// sends those lines through the console instead, which Vitest prints only for tests that fail.
import { beforeAll } from 'vitest'

beforeAll(() => {
  const write = process.stderr.write
  process.stderr.write = (chunk: string | Uint8Array, ...rest: []) => {
    if (typeof chunk !== 'string' || !chunk.startsWith('{"level"')) return write.call(process.stderr, chunk, ...rest)
    console.error(chunk.trimEnd())
    return true
  }
  return () => {
    process.stderr.write = write
  }
})
