import type { texts as english } from '../en/marks.ts'
import type { Words } from '../language.ts'

export const texts: Words<typeof english> = {
  pageTitle: 'Notas, Netsplit',
  title: 'Notas',
  noKey: {
    title: '¿Qué clase?',
    words: 'Este navegador no tiene la clave de la clase de esta dirección. Abre la clase con tu enlace y elige Notas.',
  },
  tabs: {
    label: 'Qué se muestra',
    homework: 'Tareas',
    students: 'Estudiantes',
  },
  students: {
    title: count => (count === 1 ? '1 estudiante' : `${count} estudiantes`),
    words:
      'Un navegador recuerda a su estudiante. A quien tiene otro portátil, o un navegador que lo ha olvidado, le devuelves tú su puesto, con todo su trabajo.',
    pieces: count => (count === 0 ? 'Ninguna entrega' : count === 1 ? '1 entrega' : `${count} entregas`),
    giveBack: 'Devolver el puesto',
    seatOf: name => `El puesto de ${name}`,
    sure: 'Recibes un enlace nuevo a este puesto. El navegador que lo tenía hasta ahora lo pierde. El trabajo se conserva.',
    make: 'Crear el enlace',
    handOn: 'Da este enlace solo a esta persona: quien lo abre tiene su puesto y su trabajo. Se muestra una sola vez.',
    link: 'Enlace al puesto',
    close: 'Cerrar',
  },
}
