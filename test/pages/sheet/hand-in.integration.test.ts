import { expect, test } from 'vitest'
import { studentIdOf } from '#server/infra/secrets.ts'
import { texts } from '#text/sheet'
import { playPartitionedRound } from '../../e2e/lesson/partitioned-class.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpSite } from '../harness/site.ts'

const site = setUpSite()
const HAND_IN = '{Control>}{Enter}{/Control}'
/** Time in which a page runs its effects, which install the shortcuts. */
const EFFECT_DELAY_MS = 200

test('a worksheet is started on one laptop, handed in on another, and then shows its grade', async () => {
  const { code, secret, token } = await playPartitionedRound(site.url, site.clock)
  const address = `/sheet?class=${code}&sheet=partition-table`
  const first = await site.visit(address)
  await first.waitForText(texts.alone.noSeat({ code: '|' }).split('|')[0]!)
  first.profile.localStorage.setItem(`netsplit-seat-${code}`, JSON.stringify({ name: 'Ana', token }))
  await first.reload()
  await first.waitForText(`Ana, ${texts.youWere({ node: 'A' })}`)
  expect((await first.find('a', texts.seeIt)).getAttribute('href')).toMatch(/^\/replay\/.+#t=\d+$/)
  await first.advance(EFFECT_DELAY_MS)
  await first.press(`1Reads ask 2 or 3.{Enter}${HAND_IN}`)
  await first.findControl('button', texts.handIn.anyway)
  await first.findByText(texts.kept.server)

  const second = await site.visit(`${address}#name=Ana&seat=${token}`)
  await second.find('main', 'Reads ask 2 or 3.')
  await second.advance(EFFECT_DELAY_MS)
  await second.press(`2Send it.{Enter}2Merge.{Enter}2Finish it.${HAND_IN}`)
  await second.findByText(new RegExp(`^${texts.handIn.at({ time: '.+' })}$`))

  const path = `/api/classes/${code}/work/handed/sheet.partition-table.r1/${studentIdOf(token)}`
  const keys = [secret]
  const rows = [
    { verdict: 'safe', explanation: 'Reads ask 2 or 3.' },
    {},
    {},
    { verdict: 'repair', explanation: 'Finish it.' },
  ]
  expect((await httpRequest(site.url, path, { keys })).body).toMatchObject({
    content: { from: { mission: 'quorum-store', node: 'A' }, answers: { rows } },
  })
  await httpRequest(site.url, `${path}/mark`, { keys, method: 'PUT', body: { of: 1, level: 'target', line: 'Who?' } })
  await first.click('link', texts.all)
  await first.waitForText('Who?')
})
