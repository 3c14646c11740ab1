import type { History, Operation } from '#shared/consistency/history.ts'

/**
 * Builds a sequential history from lines such as `c1 w x 1` and `c2 r x 1`. `w?` is an indeterminate write. Registers
 * start at 0.
 */
export function historyFromLines(...lines: readonly string[]): History {
  const operations = lines.map((line, id): Operation => {
    const [client, f, key, value] = line.split(' ')
    const read = f === 'r'
    const lost = f === 'w?'
    return {
      id,
      client: Number(client!.slice(1)),
      f: read ? 'read' : 'write',
      key: key!,
      arg: read ? null : Number(value),
      status: lost ? 'info' : 'ok',
      call: 2 * id,
      ret: lost ? null : 2 * id + 1,
      result: read ? Number(value) : undefined,
    }
  })
  return { model: { type: 'register', init: 0 }, operations }
}
