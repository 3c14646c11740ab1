import { isDeepStrictEqual } from 'node:util'
import { isClear, suggestMerges } from '#shared/lesson/term/gradebook/match.ts'
import type { ClassWork, OwnPiece, StudentCredentials } from '#shared/wire/work.ts'
import { joinAt, until } from '../../../server/harness/classroom.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithListedAna, firstWrite, SHEET } from './fixtures.ts'

const pair = (from: StudentCredentials, into: StudentCredentials) => ({ from: from.student.id, into: into.student.id })

export const clearClaim: Attack = {
  description: 'somebody takes the name of a student who uses her link, to be confirmed in bulk',
  async run({ target: { url } }) {
    for (const namesake of ['claim', undefined]) {
      const { secret, request, ana } = await createClassWithListedAna(url)
      await request(ana.token, 'GET', '/own')
      await request('', 'POST', '/students', { name: 'Ana', namesake })
      const suggestions = suggestMerges((await request<ClassWork>(secret, 'GET', '')).body.students, new Set())
      assertBlocked(suggestions.length > 0 && !suggestions.some(isClear), 'it was offered as a clear match')
    }
    return 'neither a claim nor the bare name was a clear match'
  },
}

export const mergedClaim: Attack = {
  description: 'an impostor is merged with a listed student: directly, through a third name, and in reverse',
  async run({ target: { url } }) {
    for (const path of ['direct', 'chained', 'reversed'] as const) {
      const { code, secret, request, ana, ada, eve } = await createClassWithListedAna(url)
      await request(ana.token, 'PUT', `/own/${SHEET}`, firstWrite(makeWorksheet('private')))
      await request(secret, 'PUT', `/handed/${SHEET}/${ana.student.id}/mark`, { of: 1, level: 'target', line: '' })
      await request(eve.token, 'PUT', `/own/${SHEET}`, firstWrite(makeWorksheet('forged')))
      const read = async ({ token }: StudentCredentials) => {
        const { content, handed, mark } = (await request<OwnPiece>(token, 'GET', `/own/${SHEET}`)).body
        return { content, handed, mark }
      }
      const before = await read(ana)
      const join = () => joinAt(url, code, { role: 'student', name: '', token: eve.token })
      const page = await join()
      const merges = { direct: [pair(eve, ana)], chained: [pair(eve, ada), pair(ada, ana)], reversed: [pair(ana, eve)] }
      for (const merge of merges[path]) await request(secret, 'POST', '/students/merge', { merges: [merge] })
      assertBlocked(!(await read(eve)).mark, `${path}: the impostor read her grade`)
      assertBlocked(isDeepStrictEqual(await read(ana), before), `${path}: her work or grade changed`)
      if (path === 'reversed') await page.room.leave()
      else {
        await until("the impostor's connection to close", () => page.closed)
        assertBlocked((await join().catch(() => null)) === null, `${path}: the impostor joined as her`)
      }
    }
    return 'he was never signed in as her, and her work and grade stayed'
  },
}
