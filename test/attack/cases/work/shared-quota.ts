import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { createClassWithAdaAndEve, firstWrite } from './fixtures.ts'

const STUDENTS = 7
const CYCLES_PER_STUDENT = 16

export const sharedQuota: Attack = {
  description: 'students grow and shrink drafts, to use up the storage quota of other classes on their network',
  async run({ startServer }) {
    const { url } = await startServer()
    const openClass = async (draftBytes: number) => {
      const { request, ada, eve } = await createClassWithAdaAndEve(url)
      const save = async (token: string, item: string, bytes: number, count = 1): Promise<number> =>
        (await request(token, 'PUT', `/own/round.a.${item}`, { ...firstWrite('x'.repeat(bytes), false), count })).status
      const enrol = async (name: string) => (await request<StudentCredentials>('', 'POST', '/students', { name })).body
      for (const { token } of [ada, eve]) for (const item of ['a', 'b']) await save(token, item, draftBytes)
      return { ada, save, enrol }
    }
    // The attacker's class holds just under 1 MB, and the victim's just over.
    const attacker = await openClass(247_000)
    const victim = await openClass(251_000)
    for (let student = 0; student < STUDENTS; student++) {
      const { token } = await attacker.enrol(`Student ${student}`)
      for (let n = 1; n <= 2 * CYCLES_PER_STUDENT; n++) await attacker.save(token, 'a', n % 2 === 1 ? 20_000 : 1, n)
    }
    const status = await victim.save(victim.ada.token, 'e', 5_000)
    assertBlocked(status === 200, `a student of another class got ${status}`)
    return `after ${STUDENTS * CYCLES_PER_STUDENT} cycles, another class could still save`
  },
}
