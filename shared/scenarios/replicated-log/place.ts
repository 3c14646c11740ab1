import type { Place } from '../place.ts'

export const place: Place = {
  classNumber: 11,
  plan: 'game',
  part: 'coordination',
  needs: ['election'],
  mark: { line: 'M7 -6h10v12h-10z', solid: 'M-18 -7h10v14h-10zM-6 -7h10v14h-10z' },
  en: { name: 'Replicated log', question: 'What is committed?' },
  es: { name: 'Registro replicado', question: '¿Qué está confirmado?' },
}
