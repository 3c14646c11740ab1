import { createTestClass, joinAt, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** The plain name, three variants with invisible combining marks, and three with homoglyphs. */
const ADAS = ['Ada', 'Ada\u034f', 'A\ufe0fda', 'Ad\u17b4a', '\u0410da', '\u0391da', 'Ad\u0430']

export const lookAlikes: Attack = {
  description: 'seven students are all called Ada to the eye',
  async run({ target: { url } }) {
    const { instructor, opened } = await createTestClass(url, 0)
    for (const name of ADAS) await joinAt(url, opened.code, { role: 'student', name })
    await until('all of them', () => instructor.lobby.here === ADAS.length)
    const names = [...instructor.lobby.clusters].flatMap(({ seats }) => [...seats].map(({ name }) => name)).join()
    assertBlocked(!/\p{M}/u.test(names), 'marks that nobody sees stand in the list')
    assertBlocked(new Set(names.match(/\d/g)).size === ADAS.length - 1, `the list reads ${names}`)
    return 'unseen marks went, and all but the first have a number'
  },
}
