import { describe, test } from 'vitest'
import { closeLater } from '../../cleanup.ts'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, retryUntilAdmitted, startRound, until } from '../../server/harness/classroom.ts'
import { Deployment, isDeploymentMissing } from '../../server/harness/deployment.ts'
import { launch } from '../browser.ts'
import { createClassWithHomework, endAndWrite, press } from '../homework/steps.ts'
import { newContext } from '../page-pool.ts'
import { leaveBriefing, startElection, suspectSilentPeer, waitForDebrief, waitForRound } from '../student/steps.ts'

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
    await ana.locator('.pause-notice').waitFor({ state: 'detached' })
    await startElection(ana)
    await projector.waitForResponse(response => response.url().includes('/servers/') && response.ok())
    const scriptAgain = await retryUntilAdmitted('the instructor', joinAsInstructor)
    await until('the lobby state', () => scriptAgain.lobby.phase === 'round')
    await expectOk(scriptAgain.command({ kind: 'end' }))
    await waitForDebrief(ana)

    await ana.goto(url + path)
    await press(ana, 'Start the round')
    await leaveBriefing(ana)
    await suspectSilentPeer(ana)
    await endAndWrite(ana, 'Silence is not death.')
    await press(ana, 'Hand in')
    await ana.getByText('Handed in:').waitFor()
    await instructor.goto(url + tab)
    await instructor.getByText('Online,').waitFor()
  })
})
