import { createTestClass, expectOk } from '../../../server/harness/classroom.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const missionId = 'quorum-store'
const WINNER = { readQuorum: 4, writeQuorum: 2 }

export const winningSetting: Attack = {
  description: "a student outvotes her cluster in a challenge, and looks for another cluster's winning setting",
  async run({ target: { url } }) {
    const { opened, instructor, students } = await createTestClass(url, 6)
    await expectOk(instructor.command({ kind: 'set-up', missionId, level: 'L2', clusterSize: 3 }))
    await expectOk(instructor.command({ kind: 'show', slide: { kind: 'challenge', missionId } }))
    const clusters = await Promise.all(students.map(async student => (await student.first('challenge')).cluster))
    const eve = students[0]!
    const others = students.filter((_, index) => clusters[index] !== clusters[0])
    const hostile = [null, [4, 2], { readQuorum: 1e15, writeQuorum: -1 }, { ...WINNER, constructor: 1 }]
    for (const setting of hostile)
      assertBlocked(!(await eve.propose(missionId, 1, setting)).ok, `${JSON.stringify(setting)} was accepted`)
    for (const run of [1, 1, 1, 2, 3]) await eve.propose(missionId, run, { readQuorum: 1, writeQuorum: 1 })
    for (const student of others.slice(0, 2)) await expectOk(student.propose(missionId, 1, WINNER))
    await instructor.first('challengeOverview', ({ wonCount }) => wonCount === 1)
    assertBlocked(
      eve.all('challenge').every(({ running, attempts }) => running === null && attempts.length === 0),
      'one student of three spent a run',
    )
    const { links } = await instructor.first('instructorWelcome')
    const { body } = await httpRequest(url, `/api/projector/${opened.code}`, { keys: [links!.projector] })
    assertBlocked(JSON.stringify(body).includes('"isWon":true'), 'the projector view lacks the win')
    assertBlocked(
      !JSON.stringify([eve.received, eve.lobby, body]).includes(JSON.stringify(WINNER)),
      'the winning setting left its cluster',
    )
    return 'her votes counted once, and neither her page nor the projector received the setting'
  },
}
