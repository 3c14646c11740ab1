import { isVerified, parseReplayable, replay } from '#shared/recording/replay.ts'
import { done } from '../../../server/harness/classroom.ts'
import { allAnswers, httpRequest, playedClass, share } from '../../../server/harness/shared-class.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const typedNames: Attack = {
  tried: 'a round that was shared without names is searched for those that were typed into a question',
  async run({ victim: { url } }) {
    const {
      opened: { secret },
      recordings: [id = ''],
      tokens,
    } = await playedClass(url, 1, async (instructor, [student]) => {
      await done(instructor.command({ kind: 'ask', text: 'Does Lovelace lead?', options: ['Lovelace does', 'No'] }))
      student!.room.send('answer', { seq: 1, question: 1, option: 0, confidence: 80 })
      await done(student!.answer(1))
    })
    const link = async (names: boolean): Promise<string> => (await share(url, id, secret, { names, days: 1 })).body.id
    const tells = async (by: string, ...keys: string[]): Promise<boolean> =>
      (await allAnswers(url, by, ...keys)).includes('Lovelace')
    const nameless = await link(false)
    foiled((await tells(id, secret)) && (await tells(id, ...tokens)), 'the class cannot read its own question')
    foiled(await tells(await link(true)), 'a link with names lacks the question')
    foiled(!(await tells(nameless)) && !(await tells(nameless, secret)), 'a link without names tells one')
    foiled(!(await tells(id)) && !(await tells(id, 'guessed')), 'the address of the round tells a name to anybody')
    const recording = parseReplayable((await httpRequest(url, `/api/recordings/${nameless}`)).text)
    foiled(recording !== null && isVerified(replay(recording)), 'without names it is another round')
    return 'strangers read numbers for questions and answers, and the digests are the same'
  },
}
