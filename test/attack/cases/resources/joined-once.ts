import { createTestClass, joinAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openClassFrom } from '../../open-class-from.ts'

/** More classes than a server holds. The first address is also the instructor's. */
const NETWORKS = 4
const CLASSES = 53

export const joinedOnce: Attack = {
  description: 'more classes than a server holds are each joined once, and the server restarts',
  isSlow: true,
  async run({ startServer }) {
    let server = await startServer()
    const { opened, instructor } = await createTestClass(server.url, 0)
    const codes: string[] = []
    await instructor.leave()
    for (let n = 0; n < NETWORKS * CLASSES; n++) {
      const created = await openClassFrom(server.url, `127.0.0.${1 + (n % NETWORKS)}`)
      if (created === null) continue
      await (await joinAt(server.url, created.code, { role: 'student', name: 'Once' })).leave()
      codes.push(created.code)
    }
    for (const when of ['before', 'after']) {
      const { url } = server
      assertBlocked(
        (await openClassFrom(url, '127.0.0.1')) !== null,
        `${when} the restart a teacher could open no class`,
      )
      assertBlocked((await fetch(`${url}/api/classes/${opened.code}`)).ok, 'the code of a prepared class was unknown')
      await Promise.all([
        joinAt(url, opened.code, { role: 'instructor', secret: opened.secret }),
        joinAt(url, opened.code, { role: 'student', name: 'Ana' }),
        joinAt(url, codes.at(-1) ?? '', { role: 'student', name: 'Ben' }),
      ])
      await server.end()
      if (when === 'before') server = await startServer({ folder: server.folder })
    }
    return `${codes.length} were joined; a teacher of the same network opened one more and found yesterday's, after the restart too`
  },
}
