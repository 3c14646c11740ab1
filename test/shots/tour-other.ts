import { done, joinAt, openAt } from '../server/harness/classroom.ts'
import type { Walk } from './tour-class.ts'
import { newContext } from '../e2e/laptops.ts'

/** The same round once more: in Spanish, in light, and who does not get in. */
export async function others({ browser, url, look, visit }: Walk): Promise<void> {
  const { code, secret } = await openAt(url, 'Sistemas distribuidos')
  const host = await joinAt(url, code, { role: 'host', secret, device: 'others' })
  const cockpit = await visit(`/host?lang=es#${code}.${secret}`)
  await cockpit.getByText('Aún no hay nadie').waitFor()
  await look('host-lobby-spanish', cockpit)
  const light = await newContext(browser, { reducedMotion: 'reduce' })
  try {
    await light.addInitScript(() => localStorage.setItem('netsplit-theme', 'light'))
    const student = await visit(`/play?code=${code}&lang=es#name=Marta`),
      bright = await light.newPage()
    await student.getByText('Eres A.').waitFor()
    await look('lobby-spanish', student)
    await bright.goto(`${url}/play?code=${code}#name=Luz`)
    await bright.getByText('You are B.').waitFor()
    await look('lobby-light', bright)
    const third = await joinAt(url, code, { role: 'student', name: 'Tres' })
    await done(host.command({ kind: 'set-up', scenario: 'election', level: 'L1', clusterSize: 3, minutes: 10 }))
    await done(host.command({ kind: 'brief' }))
    await done(host.command({ kind: 'start', chaos: false }))
    await done(host.command({ kind: 'speed', speed: 4 }))
    await done(third.act({ kind: 'stand' }))
    await student.locator('.slip-hot').waitFor()
    await look('play-spanish', student, true)
    await bright.locator('.slip-hot').waitFor()
    await look('round-light', bright, true)
    await cockpit.locator('.fault-key[data-fault="partition"]').click()
    await cockpit.getByRole('button', { name: 'Empezar', exact: true }).waitFor()
    await look('host-spanish', cockpit, true)
    // The cut has to last until another cockpit has opened.
    await done(host.command({ kind: 'speed', speed: 0.25 }))
    await cockpit.getByRole('button', { name: 'Empezar', exact: true }).click()
    await cockpit.locator('.fault-chip').first().waitFor()
    const day = await light.newPage()
    await day.goto(`${url}/host#${code}.${secret}`)
    await day.locator('.fault-chip').first().waitFor()
    await look('host-light', day, true)
    const late = await visit(`/play?code=${code}#name=Late`)
    await late.getByText('This class is full').waitFor()
    await look('play-full', late)
    const again = await light.newPage()
    await again.goto(`${url}/play?code=${code}`)
    await bright.getByText('opened in another tab').waitFor()
    await look('play-elsewhere', bright)
    await done(host.command({ kind: 'end' }))
    await student.getByText('La ronda ha terminado.').waitFor()
    await look('debrief-spanish', student)
    await again.getByText('The round is over.').waitFor()
    await look('debrief-light', again)
    await cockpit.getByText('Garantías rotas').waitFor()
    await look('host-debrief-spanish', cockpit)
    const replay = await visit(`${(await student.locator('.debrief a.button').getAttribute('href')) ?? ''}?lang=es`)
    await replay.locator('.replay').waitFor()
    await look('replay-spanish', replay, true)
    await done(host.command({ kind: 'close' }))
  } finally {
    await light.close()
  }
}
