import type { Express } from 'express'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { summarizeSurveys } from '#shared/lesson/survey/sittings.ts'
import { recordOf } from '../class/record-store.ts'
import type { Asker } from './bearer-keys.ts'
import { askerOf, turnAway } from './recording-access.ts'
import type { RecordingPorts } from './recording-access.ts'

/** Registers the route that returns the survey totals of an open or closed class to its instructors. */
export function surveyRoutes(web: Express, ports: RecordingPorts): void {
  web.get('/api/classes/:code/survey', async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    const code = parseClassCode(request.params.code)
    const row = code === null ? null : await ports.store.readClass(code)
    const asker: Asker | null = row === null ? { role: 'anyone' } : askerOf(ports, row, request, response)
    if (asker === null) return
    if (row !== null && asker.role === 'instructor') return void response.json(summarizeSurveys(recordOf(row)))
    turnAway(ports, row, request, response, 'Only the instructor can do this.')
  })
}
