import { isVerified } from '#shared/recording/replay.ts'
import { expectOk } from '../../../server/harness/classroom.ts'
import {
  fetchAllRecordingRoutes,
  httpRequest,
  playedClass,
  createShareLink,
} from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { parseReplayable } from '../../../shared/recording/parse-replayable.ts'
import { replay } from '../../../helpers/recordings.ts'

export const typedNames: Attack = {
  description: 'a round that was shared without names is searched for those that were typed into a question',
  async run({ target: { url } }) {
    const {
      opened: { secret },
      recordings: [id = ''],
      tokens,
    } = await playedClass(url, 1, async (instructor, [student]) => {
      await expectOk(instructor.command({ kind: 'ask', text: 'Does Lovelace lead?', options: ['Lovelace does', 'No'] }))
      student!.room.send('answer', { seq: 1, question: 1, option: 0, confidence: 80 })
      await expectOk(student!.answer(1))
    })
    const createLink = async (names: boolean): Promise<string> =>
      (await createShareLink(url, id, secret, { names, days: 1 })).body.id
    const revealsName = async (recordingId: string, ...keys: string[]): Promise<boolean> =>
      (await fetchAllRecordingRoutes(url, recordingId, ...keys)).includes('Lovelace')
    const nameless = await createLink(false)
    assertBlocked(
      (await revealsName(id, secret)) && (await revealsName(id, ...tokens)),
      'the class cannot read its own question',
    )
    assertBlocked(await revealsName(await createLink(true)), 'a link with names lacks the question')
    assertBlocked(
      !(await revealsName(nameless)) && !(await revealsName(nameless, secret)),
      'a link without names tells one',
    )
    assertBlocked(
      !(await revealsName(id)) && !(await revealsName(id, 'guessed')),
      'the address of the round tells a name to anybody',
    )
    const recording = parseReplayable((await httpRequest(url, `/api/recordings/${nameless}`)).text)
    assertBlocked(recording !== null && isVerified(replay(recording)), 'without names it is another round')
    return 'strangers read numbers for questions and answers, and the digests are the same'
  },
}
