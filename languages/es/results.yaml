# Spanish: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (propuesta|moción|enmienda|proposición)
  thus: '[por tanto|así|pues]'
rulings:
  - unseconded: [no (fue|es) secundada, 'nadie [la] (secunda|secundó)', <motion> no (recibió|obtuvo) apoyo,
      '(por|a) falta de (apoyo|secundante|segundo)']
  - short: ['no [se] [ha|haberse] (alcanz*|obtuvo|obtien*|obten*|logr*|reun*) … (mayoría|dos tercios)']
  - casting-against: [voto de calidad … en contra]
  - lost: ['no (prospera|prosperó)[,] (con|por) * votos', mayoría (vota|votó) en contra,
      <motion> (queda|quedó|fue|es|resulta) <thus> (rechazada|desestimada),
      <motion> (decae|decayó|no prospera|no prosperó|no sale adelante|no salió adelante)]
  - withdrawn: [<motion> (fue|es|queda) retirada]
  - casting-for: [voto de calidad … a favor]
thresholds:
  - 2/3: [(requiere|requieren) (dos tercios|2/3), mayoría de (dos tercios|2/3)]
  - 3/4: [(requiere|requieren) (tres cuartos|3/4), mayoría de (tres cuartos|3/4)]
amendments: [enmienda*, contrapropuesta]
substitutes: [contrapropuesta, (moción|propuesta|enmienda) (sustitutiva|alternativa|de sustitución), enmienda a la totalidad]
mainMotions: [(propuesta|moción) (principal|original|inicial|enmendada), el dictamen]
reconsidering: [reconsider*, repetir la votación]
shortSubject: la propuesta
longSubjects: ['(la|una|su|esta) [*] (propuesta|moción|proposición) (de|del|para|sobre|presentada)']
carriedVerbs: ['(fue|es|queda|quedó) aprobad*', se aprueba, se aprobó]
clauses: [porque, cuando, donde, (y|pero) (el|la|los|las)]
conditions: [en caso de, salvo que]
negations: ['no', nunca]
operative: ['*rá', '*rán', debe, se (*a|*an|*e|*en), (*ar|*er|*ir) (el|la|los|las|a|al|un|una|que)]
operativeOpenings: [que, '*ar', '*er', '*ir', primero, único]
itemWords: [punto, puntos]
through: [hasta el, al, a]
except: [excepto, salvo, (a|con) excepción]
consentLists: [en bloque, votación conjunta]
pulled: [por separado, retirad*]
disagreement: [división, desacuerdo]
addressed: [comisión (propone|recomienda) al pleno]
past: [fue, quedó, aprobó]
grounds:
  - rejected: [rechaz*, deneg*, denieg*, desestim*, inadmit*, desfavorabl*, decae*, decay*, 'no', ningún*, ningun*,
      contra, sin]
  - withdrawn: [retir*, desist*, anul*, decae*, decay*, suprim*, orden del día]
  - postponed: [aplaz*, posp*, posterg*, mesa, suspen*, próxim*, siguiente, pendiente*, espera*, difer*, difier*]
  - elected: ['*eleg*', '*elig*', '*elec*', nombr*, design*, proclam*, '*president*', secretari*, tesorer*, vocal*,
      represent*, miembro*]
procedural: [cuestión de orden, moción de orden, cierre del debate, '(declaración|ratificación) de [la] urgencia']
effects:
  - postponed: [aplazar, posponer]
  - rejected: [denegar, desestimar, rechazar]
  - recommended: [recomendar]
  - referred: [remitir a]
unopposed: [(sin|ninguna) (objeción|objeciones|oposición)]
