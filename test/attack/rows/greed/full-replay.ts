import { isVerified, parseReplayable, replay } from '#shared/recording/replay.ts'
import { classOf, done, joinAt, startRound } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/shared-class.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/** Far more than a replay can hold: each move requests votes from six nodes. */
const MOVES_MAX = 40_000
const AT_ONCE = 50

export const fullReplay: Attack = {
  tried: 'a student makes the moves of half an hour at the highest rate, to cut the replay short',
  long: true,
  async run({ another }) {
    const victim = await another()
    const { url } = victim
    await victim.liftRateLimits()
    const {
      instructor,
      opened: { code, secret },
      students: [eve, ada],
    } = await classOf(url, 2)
    await startRound(instructor, 7, false, { level: 'L2' })
    await done(instructor.command({ kind: 'speed', speed: 1 }))
    // Disconnect the instructor, who would be sent every fact.
    await instructor.leave()
    let moves = 0
    let isThrottled = false
    for (; moves < MOVES_MAX && !isThrottled; moves += AT_ONCE) {
      eve!.forget()
      const answers = await Promise.all(Array.from({ length: AT_ONCE }, () => eve!.act({ kind: 'stand' })))
      isThrottled = answers.some(answer => !answer.ok && answer.reason.startsWith('The replay is nearly full'))
    }
    await done(ada!.act({ kind: 'stand' }))
    const back = await joinAt(url, code, { role: 'host', secret })
    await done(back.command({ kind: 'end' }))
    const { recordings } = await ada!.first('recordings')
    const recording = parseReplayable((await httpRequest(url, `/api/recordings/${recordings[0]?.id}`)).text)
    foiled(recording !== null, 'the recording cannot be read')
    const replayed = replay(recording)
    foiled(isVerified(replayed), `the replay is cut short: ${replayed.damage}`)
    foiled(isThrottled, `nobody stopped ${moves} moves`)
    return `told to wait after ${moves} moves; a classmate played on, and all ${replayed.facts.length} facts replay`
  },
}
