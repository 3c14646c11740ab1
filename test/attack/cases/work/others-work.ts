import { deriveKeys } from '#server/infra/secrets.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, SHEET, firstWrite } from './fixtures.ts'

export const othersWork: Attack = {
  description: "another student's work is read, and a draft by the instructor",
  // Use a separate server, because wrong keys lock this machine out.
  async run({ startServer }) {
    const { url } = await startServer()
    const { secret, request, ada, eve } = await createClassWithAdaAndEve(url)
    const stranger = await createClassWithAdaAndEve(url)
    const { id } = ada.student
    await request(ada.token, 'PUT', `/own/${SHEET}`, firstWrite(makeWorksheet('Zebulon')))
    await request(ada.token, 'PUT', `/own/${SHEET}`, { ...firstWrite(makeWorksheet('Quartermain'), false), count: 2 })
    const paths = ['', '/own', `/own/${SHEET}?student=${id}`, `/own/${SHEET}/${id}`, `/handed/${SHEET}/${id}`]
    const withHerId = id + eve.token.slice(id.length)
    for (const key of ['', eve.token, withHerId, deriveKeys(secret).projector, stranger.secret, stranger.ada.token]) {
      for (const path of paths) {
        const { text } = await request(key, 'GET', path)
        assertBlocked(!/Zebulon|Quartermain|"Ada"/.test(text), `${path} told of Ada: ${text}`)
      }
      assertBlocked((await request(key, 'POST', `/students/${id}/seat`)).status === 403, "Ada's seat was given away")
    }
    const instructorText = (await Promise.all(paths.map(path => request(secret, 'GET', path))))
      .map(({ text }) => text)
      .join()
    assertBlocked(instructorText.includes('Zebulon'), 'not even the instructor could read what was handed in')
    assertBlocked(!instructorText.includes('Quartermain'), 'the instructor read a draft')
    return 'no key but hers opened her draft, and none but the instructor’s what she handed in'
  },
}
