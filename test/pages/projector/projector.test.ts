import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { texts as controlText } from '#text/lesson-controls'
import { texts as playText } from '#text/play'
import { texts as projectorText } from '#text/projector'
import { texts as sequenceText } from '#text/sequence'
import { texts as resultText } from '#text/results'
import { texts as debriefText } from '#text/student-debrief'
import { startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass, openPausedRound } from '../instructor/steps.ts'
import { openReview } from '../student/steps.ts'

describe('the projector view', () => {
  const site = setUpSite()

  test("shows the mission's goal and the streak of the whole class, and names no cluster", async () => {
    const { instructor, openProjector } = await openClass(site, 7)
    await startRound(instructor, 3)
    const projector = await openProjector()
    await projector.find('h1', missions['election']!.play.goal)
    await projector.find('.projector-service', `0 ${projectorText.service.inARow({ count: 0 })}`)
    expect(projector.text()).not.toMatch(/Heron|Plover|Curlew|Student|%/)
  })

  test('says nothing about safety with fewer than three clusters', async () => {
    const { instructor, openProjector } = await openClass(site, 1)
    await startRound(instructor, 3)
    const projector = await openProjector()
    await projector.find('.projector-service', projectorText.service.byClass)
    expect(projector.text()).not.toMatch(/safe|harm|record/)
  })

  test('follows the language that is chosen in the class menu', async () => {
    const { code, instructor, openView } = await openClass(site)
    const view = await openView()
    const { links } = await instructor.first('instructorWelcome')
    const projector = await view.profile.visit(`/projector#${code}.${links?.projector}`)
    await projector.find('.projector-lobby')
    await view.user.click(await view.find('.topbar .menu > button'))
    await view.click('button', 'Español')
    await view.waitForText('Sala de espera')
    await projector.waitForText('y escribe')
  })

  test('asks for table numbers beside the code, until a briefing has fixed the seats', async () => {
    const { command, openProjector } = await openClass(site, 1)
    const projector = await openProjector()
    await projector.find('.projector-tables')
    await command({ kind: 'brief' }, { kind: 'show', slide: { kind: 'code' } })
    await projector.waitForNone('.projector-tables')
    await projector.find('.projector-lobby')
  })

  test("shows the simulated time since the round began, at any speed, like a student's page and the instructor view", async () => {
    const { instructor, command, join, openView, openProjector } = await openClass(site)
    const student = await join()
    await startRound(instructor, 5, false, { mission: 'quorum-store', level: 'L2' })
    await command({ kind: 'speed', speed: 2 })
    await site.clock.advance(2_750)
    await command({ kind: 'pause' })
    const time = `0:05 / ${instructor.lobby.minutes}:00`
    await student.find('.round-timer', time)
    await (await openView()).find('.round-time', time)
    await (await openProjector()).find('.projector-timer', time)
  })

  test('counts the answers to a question, also that of a student who waits for a node, and names nobody', async () => {
    const { view, code, command, endRound, openProjector } = await openPausedRound(site, 5)
    const late = await site.visit(`/play?code=${code}#name=Zoe`)
    await late.waitForText(playText.noSeatNow)
    await command({ kind: 'ask', text: 'Who leads?', options: ['Somebody', 'Nobody'] })
    const projector = await openProjector()
    await projector.waitForText(projectorText.answeredOf({ answered: 0, total: 6 }))
    await late.click('button', 'Nobody')
    await projector.waitForText(projectorText.answeredOf({ answered: 1, total: 6 }))
    await view.waitForText(controlText.poll.answered({ answered: 1, total: 6 }))
    expect(projector.text()).not.toMatch(/Student \d|Zoe/)
    await command({ kind: 'dismiss' })
    await late.waitForText(playText.noSeatNow)
    await endRound()
    await command({ kind: 'brief' })
    await late.find('.briefing-you')
  })

  describe('after a round', { tags: 'slow' }, () => {
    test('keeps the answer back until the vote is over, while a student can return to their debrief', async () => {
      const { instructor, code, secret, command, endRound, join } = await openClass(site)
      const student = await join()
      await startRound(instructor, 5, false, { mission: 'quorum-store', level: 'L2' })
      await endRound()
      const projector = await site.visit(`/projector#${code}.${secret}`)
      const stars = resultText.stars({ stars: 0 })
      await projector.find('h1', projectorText.chart.tooShortHeadline({ round: 1 }))
      await projector.findByLabelText(new RegExp(`^Heron: ${resultText.verdicts['not-tested']}`))
      await openReview(student)
      await student.findByRole('list', { name: new RegExp(stars) })

      await command({ kind: 'show', slide: { kind: 'result', part: 'cause' } })
      await projector.waitForText(sequenceText.source.example)
      const options = projector.texts('.ballot span')
      const story = { index: 0, nodes: [], source: null }
      await command({ kind: 'ask', text: 'Who?', options, story, right: { option: 0, why: 'Too early.' } })
      await student.click('button', options[0]!)
      await projector.waitForText(projectorText.answeredOf({ answered: 1, total: 1 }))
      await student.click('button', debriefText.inClass.showDebrief)
      await student.find('.debrief-screen')
      await student.click('button', debriefText.inClass.showQuestion)

      await command({ kind: 'close-question' })
      await projector.waitForText(projectorText.ballot.votes({ count: 1 }))
      await student.find('.vote')
      expect(student.text()).not.toContain('Too early.')
      await projector.find('.is-question .seq-message')
      expect(projector.all('.seq-badge, .seq-wrong, .is-focus, .is-right')).toEqual([])
      expect(projector.text()).not.toMatch(/mistake|wrong/i)

      await command({ kind: 'close-question', disclosure: 'answer' })
      await projector.find('.is-answer .seq-mistake')
      await projector.find('.is-answer', sequenceText.source.example)
      await command({ kind: 'show', slide: { kind: 'result', part: 'story' } })
      await projector.find('.projector-story', sequenceText.source.example)
    })
  })
})
