import { describe, expect, test } from 'vitest'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import { texts as addressText } from '#text/address'
import { createClassWithHomework } from '../../e2e/homework/steps.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { setUpSite } from '../harness/site.ts'

describe('the homework tab', () => {
  const site = setUpSite()

  test('says when its link will not work for students', async () => {
    const profile = site.newProfile()
    const json = { addresses: ['172.17.0.2'], isContainer: true }
    profile.intercept = ({ url }) => (url.endsWith('/api/addresses') ? Response.json(json) : undefined)
    const tab = await profile.visit((await createClassWithHomework(site.url)).tab)
    await tab.waitForText(addressText.container)
    json.isContainer = false
    await tab.advance(10_000)
    await tab.waitForText(addressText.private.homework)
  })

  test('recounts a round whose result an earlier version stored', async () => {
    const { code, exercise, tab: path } = await createClassWithHomework(site.url)
    const task = taskOf('heartbeat', exercise)
    const [work, keys] = [`/api/classes/${code}/work`, path.split('#').slice(1)]
    const body = { who: { name: 'Ana' }, content: encodeAttempt(task, solve(task, 'idle').solution) }
    await httpRequest(site.url, `${work}/handed/${itemKey(roundItemOf(exercise))}`, { keys, method: 'POST', body })
    const { text } = await httpRequest(site.url, work, { keys })
    const earlier = text.replace(/"result":\{.*?"counting":\d+/, '"offered":139,"agreed":130')
    expect(earlier).not.toBe(text)
    const profile = site.newProfile()
    profile.intercept = ({ url }) => (url.endsWith(work) ? Response.json(JSON.parse(earlier)) : undefined)
    await (await profile.visit(path)).find('.homework-table td', /^0\s%/)
  })
})
