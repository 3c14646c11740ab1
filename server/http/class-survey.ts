import type { Express } from 'express'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { summarizeSurveys } from '#shared/lesson/survey/lifecycle.ts'
import { recordOf } from '../class/record-store.ts'
import type { Requester } from './bearer-keys.ts'
import { authenticate, sendUnauthorized } from './recording-access.ts'
import type { RouteDependencies } from './recording-access.ts'

/** Registers the route that returns the survey totals of an open or closed class to its instructors. */
export function surveyRoutes(router: Express, ports: RouteDependencies): void {
  router.get('/api/classes/:code/survey', async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    const code = parseClassCode(request.params.code)
    const row = code === null ? null : await ports.store.readClass(code)
    const requester: Requester | null = row === null ? { role: 'anyone' } : authenticate(ports, row, request, response)
    if (requester === null) return
    if (row !== null && requester.role === 'instructor') return void response.json(summarizeSurveys(recordOf(row)))
    sendUnauthorized(ports, row, request, response, { code: 'instructor-only' })
  })
}
