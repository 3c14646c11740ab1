import { deriveKeys } from '#server/infra/secrets.ts'
import { aSheet } from '../../../server/harness/sheet.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { adaAndEve, SHEET, writeOf } from './hand-in.ts'

export const othersWork: Attack = {
  tried: "another student's work is read, and a draft by the instructor",
  // Use a separate server, because wrong keys lock this machine out.
  async run({ another }) {
    const { url } = await another()
    const { secret, at, ada, eve } = await adaAndEve(url)
    const stranger = await adaAndEve(url)
    const { id } = ada.student
    await at(ada.token, 'PUT', `/own/${SHEET}`, writeOf(aSheet('Zebulon')))
    await at(ada.token, 'PUT', `/own/${SHEET}`, { ...writeOf(aSheet('Quartermain'), false), count: 2 })
    const paths = ['', '/own', `/own/${SHEET}?student=${id}`, `/own/${SHEET}/${id}`, `/handed/${SHEET}/${id}`]
    const withHerId = id + eve.token.slice(id.length)
    for (const key of ['', eve.token, withHerId, deriveKeys(secret).projector, stranger.secret, stranger.ada.token]) {
      for (const path of paths) {
        const { text } = await at(key, 'GET', path)
        foiled(!/Zebulon|Quartermain|"Ada"/.test(text), `${path} told of Ada: ${text}`)
      }
      foiled((await at(key, 'POST', `/students/${id}/seat`)).status === 403, "Ada's seat was given away")
    }
    const instructorText = (await Promise.all(paths.map(path => at(secret, 'GET', path))))
      .map(({ text }) => text)
      .join()
    foiled(instructorText.includes('Zebulon'), 'not even the instructor could read what was handed in')
    foiled(!instructorText.includes('Quartermain'), 'the instructor read a draft')
    return 'no key but hers opened her draft, and none but the instructor’s what she handed in'
  },
}
