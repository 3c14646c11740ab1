import type { english } from '../slides.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  join: hostname => `Únete en ${hostname} con`,
  blank: 'El muro está en negro.',
  sheet: {
    kicker: 'Ficha',
    onScreen: 'Está en tu pantalla.',
    question: n => `Responde a la pregunta ${n}.`,
    left: 'quedan',
    over: 'Se acabó el tiempo. Entrega lo que tengas.',
    submittedCount: count => (count === 1 ? '1 entregada' : `${count} entregadas`),
    open: 'Abrir la ficha',
    saved: 'Se abre en otra pestaña. Lo que escribes se guarda.',
  },
  sentences: {
    title: 'Para llevar',
    all: [
      'Cada promesa se paga con tiempo, dinero o trabajo.',
      'Las copias sobreviven a un nodo caído; los fragmentos hacen sitio.',
      'CAP solo pregunta en un corte: ¿qué peticiones siguen?',
      'Los contadores ponen la causa antes del efecto; los relojes no pueden.',
      'Las respuestas más lentas deciden cómo se percibe un servicio.',
    ],
  },
  terms: {
    title: '¿Qué palabra no está clara todavía?',
    more: 'Todos los términos están en tu pantalla.',
    open: 'Buscar un término',
    key: ['quórum', 'concesión', 'replicación', 'fragmento', 'fallo parcial', 'consistencia eventual'],
  },
  home: {
    title: 'Para casa',
    nothing: 'Hoy nada. Gracias por jugar.',
    where: address => `En tu pantalla, y después en ${address}`,
    bookmarkHint: 'Abre ahora cada ficha y guarda su dirección. En casa, usa el mismo navegador.',
  },
  demo: {
    title: 'Un grupo de bots',
    note: 'Tú lo ves todo. Cada nodo solo ve lo que le llega.',
  },
  student: {
    label: 'De tu docente',
    hide: 'Volver a mi página',
    show: 'Volver a la clase',
  },
}
