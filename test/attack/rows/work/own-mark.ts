import type { ClassWork } from '#shared/wire/work.ts'
import { aSheet } from '../../../server/harness/sheet.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { adaAndEve, SHEET, writeOf } from './hand-in.ts'

export const ownMark: Attack = {
  tried: 'a student marks herself, hands in for another, and changes a sheet under its mark',
  async run({ victim: { url } }) {
    const { secret, at, ada, eve } = await adaAndEve(url)
    const best = { of: 1, level: 'excellent', line: '' }
    const marking = `/handed/${SHEET}/${eve.student.id}/mark`
    const write = writeOf(aSheet('little'))
    await at(eve.token, 'PUT', `/own/${SHEET}`, write)
    const tries = [
      await at(eve.token, 'PUT', marking, best),
      await at(eve.token, 'PUT', `/own/${SHEET}`, { ...write, count: 2, mark: best }),
      await at(eve.token, 'POST', `/handed/${SHEET}`, { who: { student: ada.student.id }, content: aSheet('bad') }),
    ].map(({ status }) => status)
    foiled(tries.join() === '403,400,403', `she was answered ${tries.join()}`)
    await at(secret, 'PUT', marking, { ...best, level: 'minimum' })
    await at(eve.token, 'PUT', `/own/${SHEET}`, { ...writeOf(aSheet('other')), count: 3 })
    const { pieces } = (await at<ClassWork>(secret, 'GET', '')).body
    const stands = pieces
      .map(({ submission: handed, grade: mark }) => `${mark?.level} for ${mark?.of} of ${handed.n}`)
      .join()
    foiled(stands === 'minimum for 1 of 2', `the list says: ${stands}`)
    return 'all was refused, and the mark stayed with the sheet that was read'
  },
}
