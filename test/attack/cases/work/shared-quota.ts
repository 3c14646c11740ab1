import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, addListedStudents, firstWrite, setHomework } from './fixtures.ts'

const STUDENTS = 7
const CYCLES_PER_STUDENT = 16

export const sharedQuota: Attack = {
  description: 'students grow and shrink drafts, to use up the storage quota of other classes on their network',
  async run({ startServer }) {
    const { url } = await startServer()
    const openClass = async (draftBytes: number) => {
      const { request, secret } = await createClassWithAdaAndEve(url)
      const { item } = await setHomework(request, secret)
      const links = await addListedStudents(request, secret, 4 + STUDENTS)
      const save = async (token: string, bytes: number, count = 1): Promise<number> =>
        (await request(token, 'PUT', `/own/${item}`, { ...firstWrite('x'.repeat(bytes), false), count })).status
      for (const { token } of links.slice(STUDENTS)) await save(token, draftBytes)
      return { students: links.slice(0, STUDENTS), save }
    }
    // The attacker's class holds just under 1 MB, and the victim's just over.
    const attacker = await openClass(247_000)
    const victim = await openClass(251_000)
    for (const { token } of attacker.students) {
      for (let n = 1; n <= 2 * CYCLES_PER_STUDENT; n++) await attacker.save(token, n % 2 === 1 ? 20_000 : 1, n)
    }
    const status = await victim.save(victim.students[0]!.token, 5_000)
    assertBlocked(status === 200, `a student of another class got ${status}`)
    return `after ${STUDENTS * CYCLES_PER_STUDENT} cycles, another class could still save`
  },
}
