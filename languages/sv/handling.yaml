# Swedish: earlier handling, referrals and tasks. Keys: extractors/languages/word-lists/handling-words.ts.
history:
  - body: [organ, nämnd, behandlat i, beslutsorgan, instans, nämnd/styrelse]
  - date: [datum, sammanträdesdatum, beslutsdatum]
  - number: [paragraf, '§', ärende, ärendenr, protokoll §]
referred: [
  '(lämnas|överlämnas|överlämnar|hänskjuts|hänskjuter|remitteras|remitterar|skickas|översänds|sänds|hänvisas|hänvisar) [ärendet|motionen|frågan|medborgarförslaget] [över|vidare] till',
  återremitteras till, återremitterar ärendet till,
  till … för (beredning|beslut|yttrande|handläggning|utredning|vidare beredning), för (beredning|yttrande) till,
  '(tas|behandlas|upptas) [upp] (i|på|av|vid)', föreslår, föreslår att]
dateLinks: [den, vid sammanträdet den, på sammanträdet den, på mötet den, vid mötet den, sammanträdet, möte den,
  till mötet den, på sitt möte]
actions:
  - text: [åtgärd, att göra, uppgift, aktivitet, vad, uppdrag, åtgärder, aktivitetslista, punkt, att-göra]
  - responsible: [ansvarig, ansvariga, ansvar, vem, utförs av, utförare, ansv., föredragande/ansvar,
      föredragande/ ansvar]
  - deadline: [klart, klart senast, senast, när, deadline, datum, tidpunkt, slutdatum, tidsfrist, färdigt]
tasked: [får i uppdrag att, fick i uppdrag att, ges i uppdrag att, gavs i uppdrag att, uppdras åt, uppdrogs åt,
  uppdrog åt, ombeds att, ombads att, uppmanas att, åläggs att, ansvarar för att, ska undersöka, ska kontakta,
  ska ta fram, ska återkomma, åtar sig att, fick uppgiften att]
taken: [undersöker, kontaktar, tar kontakt, tar fram, tar in, hör av sig, ser över, följer upp, ordnar, bokar, skickar,
  kollar, bjuder in, återkommer, beställer, sammanställer, pratar med, stämmer av, uppdaterar, ansöker, skriver till,
  kallar till, begär in, åtar sig]
assigning: [ska, skall]
nobody: [ärendet, frågan, det, den, detta, som, de, vi, man, jag, alla, om, när, punkten, förslaget, protokollet,
  stämman, mötet]
deadlines: [senast, före, innan, inom, till och med, senast den, före den, frist]
