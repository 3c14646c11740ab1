import { LISTED_STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { reserveSeat } from '../../raw-socket.ts'
import { createClassWithAdaAndEve } from '../work/fixtures.ts'

const CLASSES = { test: 1, measured: 22 }
/** The most that joins may cost if they are compared with the class list, relative to joins that are not. */
const COST_RATIO_MAX = 4

export const costlyNames: Attack = {
  description: 'joins are compared with class lists of names that normalisation makes 18 times as long',
  async run({ startServer, loadSize, assertFast }) {
    const server = await startServer()
    const codes: string[] = []
    for (let list = 0; list < loadSize(CLASSES); list++) {
      const { code, secret, request } = await createClassWithAdaAndEve(server.url)
      const upload = async (ligatures: number): Promise<boolean> => {
        const people = Array.from({ length: LISTED_STUDENTS_MAX }, (_, n) => ({
          key: `id${n}`,
          name: `${'\ufdfa'.repeat(ligatures)}${list} ${n}`,
        }))
        return (await request(secret, 'POST', '/list', { people })).status === 200
      }
      assertBlocked((await upload(112)) || (await upload(21)), 'a list within the limits was refused')
      codes.push(code)
    }
    const measureJoins = async (options: { namesake?: 'ask' }): Promise<number> => {
      await server.health()
      for (const code of codes) await reserveSeat(server.url, code, { role: 'student', name: 'Ana', ...options })
      return Math.round((await server.health()).loopCpuMs)
    }
    const plainMs = await measureJoins({})
    const comparedMs = await measureJoins({ namesake: 'ask' })
    const summary = `they took ${comparedMs} ms on the event loop, against ${plainMs} ms without the comparison`
    assertFast(comparedMs < COST_RATIO_MAX * plainMs, summary)
    return summary
  },
}
