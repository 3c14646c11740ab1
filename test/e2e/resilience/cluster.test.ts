import type { Browser, Page } from 'playwright-core'
import { beforeAll, describe, test } from 'vitest'
import { closeLater } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, joinAt, openClassAt, retryUntilAdmitted, startRound, until } from '../../server/harness/classroom.ts'
import { Deployment, isDeploymentMissing, startDeployment } from '../../server/harness/deployment.ts'
import { launch } from '../browser.ts'
import { createClassWithHomework, endAndWrite, press } from '../homework/steps.ts'
import { newContext } from '../page-pool.ts'
import { leaveBriefing, startElection, waitForDebrief, waitForRound } from '../student/steps.ts'

describe.skipIf(isMissing('chromium') || isDeploymentMissing())('browsers behind Caddy, under a base path', () => {
  test('play through the kill of their server without Resume, and then hand in work', async () => {
    const deployment = new Deployment()
    const browser = await launch()
    closeLater(() => deployment.remove())
    closeLater(() => browser.close())
    await deployment.start({ basePath: '/netsplit' })
    const { url } = deployment
    const { code, path, tab } = await createClassWithHomework(url)
    const secret = tab.split('#')[1] ?? ''
    const joinAsInstructor = () => joinAt(url, code, { role: 'instructor', secret, device: 'script' })
    const script = await joinAsInstructor()
    const openPage = async (address: string) => {
      const page = await (await newContext(browser, { locale: 'en' })).newPage()
      await page.goto(url + address)
      return page
    }
    const ana = await openPage(`/play?code=${code}#name=Ana`)
    const instructor = await openPage(`/instructor#${code}.${secret}`)
    const projector = await openPage(`/projector#${code}.${(await script.first('instructorWelcome')).links?.projector}`)
    await ana.getByText('meet your node').waitFor()
    await startRound(script, 3)
    await expectOk(script.command({ kind: 'speed', speed: 1 }))
    await waitForRound(ana)

    const owner = await deployment.ownerOf(code)
    owner.process.child.kill('SIGKILL')
    await instructor.getByText('The round has resumed').waitFor()
    await ana.locator('.round-timer .is-paused').waitFor({ state: 'detached' })
    await startElection(ana)
    await projector.waitForResponse(response => response.url().includes('/servers/') && response.ok())
    const scriptAgain = await retryUntilAdmitted('the instructor', joinAsInstructor)
    await until('the lobby state', () => scriptAgain.lobby.phase === 'round')
    await expectOk(scriptAgain.command({ kind: 'end' }))
    await waitForDebrief(ana)

    await ana.goto(url + path)
    await press(ana, 'Start the round')
    await leaveBriefing(ana)
    await endAndWrite(ana, 'Silence is not death.')
    await press(ana, 'Hand in')
    await ana.getByText('Handed in:').waitFor()
    await instructor.goto(url + tab)
    await instructor.getByText('Online,').waitFor()
  })
})

describe.skipIf(isMissing('chromium') || isDeploymentMissing())('browsers behind a proxy with wrong routes', () => {
  let deployment: Deployment
  let browser: Browser
  beforeAll(async () => {
    // The route of server two drops WebSockets, and that of server three leads to server one.
    const editProxy = (caddyfile: string): string =>
      caddyfile
        .replace(/servers\/two\/.*/, '$& {\nheader_up -Upgrade\n}')
        .replace(/(servers\/three\/\*) .*/, '$1 {$$SERVER_ONE}')
        .replace('round_robin', 'first')
    deployment = await startDeployment({ editProxy })
    browser = await launch()
    closeLater(() => browser.close())
  })

  async function visit(path: string): Promise<Page> {
    const context = await newContext(browser, { locale: 'en' })
    closeLater(() => context.close())
    const page = await context.newPage()
    await page.goto(deployment.url + path)
    return page
  }

  test.each([
    ['two', 'Your network works, but the connection to server “two” does not open.'],
    ['three', 'A proxy sends this class to the wrong server.'],
  ])('tell the student and the instructor of a class on server %s the cause', async (name, sentence) => {
    const { code, secret } = await retryUntilAdmitted(`a class on server ${name}`, async () => {
      const opened = await openClassAt(deployment.url)
      if ((await deployment.ownerOf(opened.code)).name !== name) throw new Error('It is on another server.')
      return opened
    })
    for (const path of [`/play?code=${code}#name=Ana`, `/instructor#${code}.${secret}`])
      await (await visit(path)).getByText(sentence).waitFor()
  })

  test('name both routes on /preflight', async () => {
    const summary =
      /^\/servers\/three\/ does not lead to server “three”.* through \/servers\/two\/, but WebSockets do not/
    await (await visit('/preflight')).getByText(summary).waitFor()
  })
})
