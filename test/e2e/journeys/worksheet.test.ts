import { describe, expect, test } from 'vitest'
import type { ClassWork, SubmittedPieceWithContent } from '#shared/wire/work.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpApp } from '../browser.ts'
import { playPartitionedRound, storeSeat } from '../lesson/partitioned-class.ts'
import { isMissing } from '../../needs.ts'

describe.skipIf(isMissing('headless'))('a worksheet in a class', () => {
  const app = setUpApp('sheet')

  test('is started on one laptop, handed in on another, and then shows its grade', async () => {
    const { url } = app.served
    const played = await playPartitionedRound(url)
    const { code, secret, token } = played
    const address = `/sheet?class=${code}&sheet=partition-table`
    const first = await app.visit(address)
    await first.getByText('This browser has no seat').waitFor()
    await storeSeat(first, played)
    await first.reload()
    await first.getByText('Ana, you were A').waitFor()
    expect(
      await first
        .getByRole('link', { name: /^see it/ })
        .first()
        .getAttribute('href'),
    ).toMatch(/^\/replay\/.+#t=\d+$/)
    await first.keyboard.type('1Reads ask 2 or 3.\n')
    await first.keyboard.press('Control+Enter')
    await first.getByRole('button', { name: /^Hand in anyway/ }).waitFor()
    await first.getByText('Saved.', { exact: true }).waitFor()

    const second = await app.visit(`${address}#name=Ana&seat=${token}`)
    await second.getByRole('main').getByText('Reads ask 2 or 3.').waitFor()
    await second.keyboard.type('2Send it.\n2Merge.\n2Finish it.')
    await second.keyboard.press('Control+Enter')
    await second.getByText(/^Handed in .+\.$/).waitFor()

    const work = `/api/classes/${code}/work`
    const keys = [secret]
    const [piece] = (await httpRequest<ClassWork>(url, work, { keys })).body.pieces
    const path = `${work}/handed/sheet.partition-table.r1/${piece?.student}`
    expect((await httpRequest<SubmittedPieceWithContent>(url, path, { keys })).body.content).toMatchObject({
      from: { mission: 'quorum-store', node: 'A' },
      answers: {
        rows: [
          { verdict: 'safe', explanation: 'Reads ask 2 or 3.' },
          {},
          {},
          { verdict: 'repair', explanation: 'Finish it.' },
        ],
      },
    })
    await httpRequest(url, `${path}/mark`, {
      keys,
      method: 'PUT',
      body: { of: 1, level: 'target', line: 'Who merges?' },
    })
    await first.getByRole('link', { name: 'All sheets' }).click()
    await first.getByText('Who merges?').waitFor()
  })
})
