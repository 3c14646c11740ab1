import type { Place } from '../place.ts'

export const place: Place = {
  classNumber: 6,
  plan: 'game',
  part: 'coordination',
  needs: ['election'],
  mark: { line: 'M0 -14A14 14 0 1 1 -14 0', solid: 'M-5 -5h10v10h-10z' },
  en: { name: 'Lease', question: 'Is the lock still mine?' },
  es: { name: 'Permiso', question: '¿Sigue siendo mío el cerrojo?' },
}
