import { createTestClass, expectOk, openClassAt, joinAt, startRound, until } from '../../../server/harness/classroom.ts'
import { httpRequest, namesIn } from '../../../server/harness/played-class.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket } from '../../raw-socket.ts'

export const otherRoom: Attack = {
  description: "another room's facts are asked for, while it plays and after",
  async run({ target: { url } }) {
    const own = await openClassAt(url, 'My own class')
    const ownInstructor = await joinAt(url, own.code, { role: 'instructor', secret: own.secret })
    const eve = await RawSocket.join(url, own.code, { role: 'student', name: 'Eve' })
    const { opened, instructor, students } = await createTestClass(url, 2)
    await startRound(ownInstructor, 3)
    await startRound(instructor, 3)
    const keys = [own.secret, (await ownInstructor.first('instructorWelcome')).links?.projector ?? '']
    for (const key of keys)
      assertBlocked(
        (await httpRequest(url, `/api/projector/${opened.code}`, { keys: [key] })).status === 403,
        'a key of one class opened the projector of another',
      )
    eve.send('look', { cluster: 0, seat: 0 })
    eve.send('resync', {})
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    await expectOk(instructor.command({ kind: 'end' }))
    const { recordings } = await instructor.first('recordings')
    const id = recordings[0]?.id ?? ''
    // Anybody with a recording's URL may watch it, but gets no names.
    const response = await httpRequest<RecordingInfo>(url, `/api/recordings/${id}/about`, { keys })
    assertBlocked(
      response.body.viewer === 'anyone' && namesIn(response).every(name => name === null),
      `a stranger was told ${response.text}`,
    )
    const text =
      (await httpRequest(url, `/api/recordings/${id}`)).text +
      (await httpRequest(url, `/api/recordings/${id}/facts`)).text
    assertBlocked(
      text.length > 1_000 && !text.includes('Student 1') && !text.includes(opened.code),
      'a recording tells who played it',
    )
    await startRound(instructor, 3)
    await until('some of the own round', () => eve.count('self') > 0)
    const leaks = [opened.code, 'Distributed systems', 'Student 1', id].filter(secretText =>
      eve.text.includes(secretText),
    )
    assertBlocked(
      eve.text.includes(own.code) && leaks.length === 0,
      `a student of another class was sent ${leaks.join(', ')}`,
    )
    eve.end()
    return 'nothing of it was sent; its recording, once over, names nobody'
  },
}
