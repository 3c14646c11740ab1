import type { english } from '../identity.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  close: 'Cerrar',
  namesake: {
    title: name => `¿Ya estás en esta clase como ${name}?`,
    explanation: 'En la clase ya hay alguien con este nombre, quizá de otro portátil o de la lista de la clase.',
    yes: 'Sí, soy yo',
    no: 'No, soy otra persona',
    claimTitle: 'Tu docente lo confirmará',
    claim: 'Puedes empezar ya. Cuando tu docente lo confirme, tu trabajo anterior y el nuevo quedarán juntos.',
    link: 'Si tienes un enlace personal, ábrelo: funciona al instante.',
    proceed: 'Continuar',
    unanswered: 'En esta clase ya hay alguien con este nombre.',
  },
  link: {
    switchTitle: name => `¿Continuar como ${name}?`,
    switchNote: name => `En este navegador has entrado como ${name}. El trabajo con ese nombre se guarda aparte.`,
    continueAs: name => `Continuar como ${name}`,
    stayAs: name => `Seguir como ${name}`,
    failedTitle: 'No se pudo abrir tu enlace personal',
    invalid: 'Este enlace está incompleto o fue sustituido. Pide tu enlace actual a tu docente.',
    retry: 'Intentar otra vez',
    skip: 'Continuar sin él',
  },
  home: {
    signedInAs: 'Has entrado como',
    joinGame: 'Entrar en el juego',
    switchTo: name => `Volver a ${name}`,
  },
  startAnyway: 'Empezar de todos modos',
}
