import type { ClassWork } from '#shared/wire/work.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, SHEET, firstWrite } from './fixtures.ts'

export const selfGrading: Attack = {
  description: 'a student marks herself, hands in for another, and changes a sheet under its mark',
  async run({ target: { url } }) {
    const { secret, request, ada, eve } = await createClassWithAdaAndEve(url)
    const best = { of: 1, level: 'excellent', line: '' }
    const gradePath = `/handed/${SHEET}/${eve.student.id}/mark`
    const write = firstWrite(makeWorksheet('little'))
    await request(eve.token, 'PUT', `/own/${SHEET}`, write)
    const statuses = [
      await request(eve.token, 'PUT', gradePath, best),
      await request(eve.token, 'PUT', `/own/${SHEET}`, { ...write, count: 2, mark: best }),
      await request(eve.token, 'POST', `/handed/${SHEET}`, {
        who: { student: ada.student.id },
        content: makeWorksheet('bad'),
      }),
    ].map(({ status }) => status)
    assertBlocked(statuses.join() === '403,400,403', `she was answered ${statuses.join()}`)
    await request(secret, 'PUT', gradePath, { ...best, level: 'minimum' })
    await request(eve.token, 'PUT', `/own/${SHEET}`, { ...firstWrite(makeWorksheet('other')), count: 3 })
    const { pieces } = (await request<ClassWork>(secret, 'GET', '')).body
    const summary = pieces.map(({ submission, grade }) => `${grade?.level} for ${grade?.of} of ${submission.n}`).join()
    assertBlocked(summary === 'minimum for 1 of 2', `the list says: ${summary}`)
    return 'all was refused, and the mark stayed with the sheet that was read'
  },
}
